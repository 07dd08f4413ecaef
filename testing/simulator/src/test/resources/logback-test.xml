<configuration>
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
  <appender name="CLIENT_ERRORS" class="io.latchkey.zab.sim.ClientErrors"/>
  <root level="ERROR">
    <appender-ref ref="CLIENT_ERRORS"/>
  </root>
</configuration>
