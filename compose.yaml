# docker compose up -d                                        builds the image once, and starts the server on port 3000
# docker compose exec goto goto add https://example.com/      adds a link
# docker compose exec goto cat /data/admin-secret             prints the admin secret for remote access
# docs/run/docker.md covers proxies, files, backups and upgrades. Behind a proxy, do not leave port 3000 public.

services:
  goto:
    image: goto
    build:
      context: .
      dockerfile: packaging/Dockerfile
    restart: unless-stopped
    # Leaves time for the last upload to a replica.
    stop_grace_period: 30s
    ports:
      - "3000:3000"
    environment:
      # The public URL that short links start with. To list all settings: docker compose exec goto goto help serve -all
      GOTO_HOST: http://localhost:3000
    volumes:
      - data:/data
    healthcheck:
      test: ["CMD", "/opt/goto/bin/goto-answers"]
      interval: 30s
      timeout: 6s
      start_period: 60s

    # Continuous backup: add these to "environment". With an empty volume, the server restores the replica and takes it
    # over, so stop the old container first. Omit the endpoint for Amazon S3. See docs/run/docker.md.
    #
    #   GOTO_REPLICA: s3://bucket/goto
    #   GOTO_REPLICA_ENDPOINT: https://s3.example.com
    #   AWS_ACCESS_KEY_ID: KEY
    #   AWS_SECRET_ACCESS_KEY: SECRET
    #
    # To encrypt it, also set GOTO_REPLICA_KEY to /replica.key, and add ./replica.key:/replica.key:ro to "volumes". The
    # server's user, 10001, must be able to read that file.

    # HTTPS with automatic certificates from Let's Encrypt: use these instead of "ports" and "environment" above, with
    # your own host and email address. Port 3000 stays inside the container, for commands and the health check. The
    # sysctl lets the server's user open ports 80 and 443, which is Docker's default but not Podman's.
    #
    # ports:
    #   - "80:80"
    #   - "443:443"
    # environment:
    #   GOTO_HOST: https://go.example
    #   GOTO_ACME: EMAIL
    #   GOTO_HTTP: ":3000"
    #   GOTO_HTTPS: ":443"
    #   GOTO_HTTPS_REDIRECT: ":80"
    # sysctls:
    #   net.ipv4.ip_unprivileged_port_start: 0

    # Or HTTPS with your own certificate: use these instead of "ports", "environment" and "volumes" above. The server's
    # user, 10001, must be able to read both files in ./certificate.
    #
    # ports:
    #   - "443:3443"
    #   - "80:3080"
    # environment:
    #   GOTO_HOST: https://go.example
    #   GOTO_HTTP: ":3000"
    #   GOTO_HTTPS: ":3443"
    #   GOTO_HTTPS_REDIRECT: ":3080"
    #   GOTO_TLS_CERT: /certificate/fullchain.pem
    #   GOTO_TLS_KEY: /certificate/privkey.pem
    # volumes:
    #   - data:/data
    #   - ./certificate:/certificate:ro

volumes:
  data:
