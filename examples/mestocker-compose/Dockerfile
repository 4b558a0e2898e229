FROM python:3.13-slim
WORKDIR /srv
COPY app app
CMD ["sleep", "2147483647"]
