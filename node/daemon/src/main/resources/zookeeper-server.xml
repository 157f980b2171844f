<!-- For a server of the ensemble, which runs from the daemon's libraries. -->
<configuration>
  <appender name="STDERR" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX, UTC} %-5level %logger{0} %msg%n%rEx{short}</pattern>
    </encoder>
  </appender>
  <!-- Who follows and who leads. -->
  <logger name="org.apache.zookeeper.server.quorum.QuorumPeer" level="INFO"/>
  <!-- Warns at each connection that comes and goes. -->
  <logger name="org.apache.zookeeper.server.NIOServerCnxn" level="ERROR"/>
  <root level="WARN">
    <appender-ref ref="STDERR"/>
  </root>
</configuration>
