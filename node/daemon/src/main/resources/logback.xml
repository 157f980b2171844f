<configuration>
  <appender name="STDERR" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder class="io.understudy.node.log.LineEncoder"/>
  </appender>
  <!-- Until the configuration is read, whose key log says what is then. -->
  <logger name="io.understudy" level="INFO"/>
  <!-- Libraries repeat at length what the node already says in one sentence. -->
  <logger name="org.apache.zookeeper" level="ERROR"/>
  <logger name="org.apache.curator" level="ERROR"/>
  <!-- Says every few seconds that the servers are out of reach. -->
  <logger name="org.apache.curator.ConnectionState" level="OFF"/>
  <logger name="com.zaxxer.hikari" level="ERROR"/>
  <logger name="org.openqa.selenium" level="ERROR"/>
  <logger name="org.htmlunit" level="OFF"/>
  <root level="WARN">
    <appender-ref ref="STDERR"/>
  </root>
</configuration>
