# An image of one server. Build it in the unpacked archive: docker build -t latchkey .
ARG BASE=eclipse-temurin:25-jre
FROM ${BASE}
# Copy only these directories, because a server that was started here leaves its data and admin key behind.
COPY LICENSE NOTICE /opt/latchkey/
COPY licenses /opt/latchkey/licenses/
COPY bin /opt/latchkey/bin/
COPY conf /opt/latchkey/conf/
COPY lib/latchkey.jar lib/latchkey.cdx.* /opt/latchkey/lib/
COPY lib/native /opt/latchkey/lib/native/
RUN ln -s /opt/latchkey/bin/latchkey /usr/local/bin/ && install -d -m 0777 /var/lib/latchkey
# Create the AOT caches, which a container cannot write. The heap size is explicit, because a cache from a build host
# with a very large default heap would not load in a small one.
RUN export LATCHKEY_JAVA_OPTS=-Xmx512m && latchkey --create-cache && latchkey server --create-cache && touch /opt/latchkey/lib/immutable
USER 10001:10001
WORKDIR /var/lib/latchkey
VOLUME /var/lib/latchkey
EXPOSE 2181 2888
ENTRYPOINT ["/opt/latchkey/bin/latchkey"]
# The server needs a first user (LATCHKEY_BOOTSTRAP_ADMIN_PASSWORD_FILE) or LATCHKEY_CLIENT_SIGN_IN_REQUIRED=false.
CMD ["server", "--client-address", "0.0.0.0"]
