<configuration><appender name="OUT" class="ch.qos.logback.core.ConsoleAppender"><target>%TARGET%</target><encoder>
<pattern>%-5level %date{HH:mm:ss.SSS} [%thread] %logger{1}:%line - %msg%n</pattern></encoder></appender>
<root level="%LEVEL%"><appender-ref ref="OUT"/></root></configuration>
