<!-- By default, ZooKeeper's client prints each request. -->
<configuration>
  <root level="OFF"/>
</configuration>
