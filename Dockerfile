# Rediscue in a container: docs/render-agent.md.
#
# It is built on the image of your servers, because a backup is verified by loading it into the same server program, with
# the same modules. That image has to be one with Alpine.
ARG SERVER_IMAGE=redis:8.10.5-alpine

# The result is JavaScript, so one build serves all platforms. Only BuildKit sets BUILDPLATFORM: for
# the classic builder, `linux` means this machine's processor.
FROM --platform=${BUILDPLATFORM:-linux} node:26.15.1-slim AS build
WORKDIR /source
COPY . .
RUN npm ci --ignore-scripts --no-audit --no-fund && node scripts/build.mjs

# Alpine's own package is as old as the server's image, and may lack security fixes.
FROM node:26.15.1-alpine AS runtime

FROM ${SERVER_IMAGE}
COPY --from=runtime /usr/local/bin/node /usr/local/bin/node
RUN apk add --no-cache libatomic libstdc++ tzdata \
  && node --version \
  && install -d -o 999 -g 1000 -m 0770 /var/lib/rediscue \
  && ln -s /opt/rediscue/bin/rediscue.js /usr/local/bin/rediscue
COPY --from=build /source/packages/rediscue/package.json /source/LICENSE /opt/rediscue/
COPY --from=build /source/packages/rediscue/bin /opt/rediscue/bin
COPY --from=build /source/packages/rediscue/dist /opt/rediscue/dist
# The user of the server's image. As a number, so that Kubernetes can see that it isn't root.
USER 999:1000
WORKDIR /var/lib/rediscue
ENV HOME=/var/lib/rediscue
ENTRYPOINT ["rediscue"]
CMD []
