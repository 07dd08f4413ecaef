<configuration>
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
  <appender name="ERRORS" class="io.latchkey.zab.sim.LoggedErrors"/>
  <root level="ERROR">
    <appender-ref ref="ERRORS"/>
  </root>
</configuration>
