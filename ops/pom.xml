<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.understudy</groupId>
    <artifactId>understudy</artifactId>
    <version>0.4.0</version>
  </parent>
  <artifactId>understudy-ops</artifactId>
  <packaging>pom</packaging>
  <name>Understudy: what proves it</name>

  <modules>
    <module>proof/testing</module>
    <module>proof/broker</module>
    <module>proof/lab</module>
    <module>proof/model</module>
  </modules>
</project>
