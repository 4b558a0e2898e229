FROM node:24.24.0-alpine
WORKDIR /app
COPY package.json package-lock.json ./
RUN npm ci --omit=dev
COPY server.js ./
COPY src ./src
USER node
ENTRYPOINT ["node"]
CMD ["server.js"]
