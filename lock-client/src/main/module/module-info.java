/** The Latchkey client. It is open because frameworks reflect on the classes that implement its interfaces. */
open module io.latchkey.client {
    requires io.latchkey.certificates;
    requires transitive io.latchkey.protocol;
    requires java.management;
    requires org.slf4j;
    requires static io.vertx.core;
    requires static java.sql;
    requires static micrometer.commons;
    requires static micrometer.core;
    requires static micrometer.observation;
    requires static org.yaml.snakeyaml;

    exports io.latchkey.client;
    exports io.latchkey.client.metrics;
    exports io.latchkey.client.session;
}
