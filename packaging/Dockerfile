# docker build -f packaging/Dockerfile -t goto .      (run it in the repository root, or use compose.yaml)
# docker run -d --name goto -p 3000:3000 -v goto-data:/data -e GOTO_HOST=https://go.example goto
# docker exec goto goto add https://example.com/
# For HTTPS, replace -p 3000:3000 with: -p 80:80 -p 443:443 -e GOTO_HTTP=:3000 -e GOTO_HTTPS=:443 -e GOTO_ACME=EMAIL
# docs/run/docker.md covers proxies, files, backups and upgrades.

# The bundled Java runtime needs a C library at least as new as the one in the build stage, so both images are based on
# the same Ubuntu release. BASE_IMAGE also needs Bash and useradd.
ARG JDK_IMAGE=eclipse-temurin:25-jdk-noble
ARG BASE_IMAGE=ubuntu:24.04

FROM $JDK_IMAGE AS build
WORKDIR /goto
COPY . .
# To include the commit in "goto version": --build-arg BUILD_COMMIT="$(git log -1 --format='%ct %H')"
ARG BUILD_COMMIT
# The cache mount keeps Maven and the libraries, so that a source change does not download them again.
RUN --mount=type=cache,target=/root/.m2 \
    ./mvnw -q -B package -Ppackage \
 && mv target/goto-*/ /opt/goto

FROM $BASE_IMAGE
LABEL org.opencontainers.image.title=Goto \
      org.opencontainers.image.description="A self-hosted link shortener" \
      org.opencontainers.image.licenses=Apache-2.0
COPY --from=build /opt/goto /opt/goto
# Creates the startup cache once, instead of in each container.
RUN /opt/goto/bin/goto prepare \
 && useradd --system --uid 10001 --no-create-home goto \
 && install -d -o goto -g goto -m 0700 /data
USER 10001
# These variables let "docker exec CONTAINER goto list" find the program and its data.
ENV LANG=C.UTF-8 GOTO_FILE=/data PATH=/opt/goto/bin:$PATH
# Takes effect only with GOTO_ACME: the certificate authority sends its challenges to port 80.
ENV GOTO_ACME_HTTP=:80
WORKDIR /data
VOLUME /data
EXPOSE 3000
STOPSIGNAL SIGTERM
HEALTHCHECK --interval=30s --timeout=6s --start-period=60s CMD ["/opt/goto/bin/goto-answers"]
ENTRYPOINT ["/opt/goto/bin/goto"]
CMD ["serve"]
