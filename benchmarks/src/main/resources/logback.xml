<configuration>
  <appender name="out" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level %logger{0} - %msg%n</pattern>
    </encoder>
  </appender>
  <!-- Apollo's client cannot be stopped, so it keeps warning about servers that a later measurement kills. -->
  <logger name="com.ctrip.framework" level="ERROR"/>
  <!-- Nacos' client logs the interruption of its own threads as an error when the JVM exits. -->
  <logger name="com.alibaba.nacos.common.notify.NotifyCenter" level="OFF"/>
  <logger name="com.alibaba.nacos.common.remote.client" level="OFF"/>
  <!-- The reconnect benchmark counts lost sessions and locks instead of logging thousands of them. -->
  <logger name="io.latchkey.client.internal.session.ZkSession" level="ERROR"/>
  <logger name="io.latchkey.client.internal.lock.LossLogger" level="ERROR"/>
  <!-- ZooKeeper's client warns on each TLS connection that it has no certificate, which it does not need. -->
  <logger name="org.apache.zookeeper.common.X509Util" level="ERROR"/>
  <root level="WARN">
    <appender-ref ref="out"/>
  </root>
</configuration>
