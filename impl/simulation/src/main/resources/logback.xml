<!-- Simulated members log only into the timeline of a failed run. -->
<configuration>
  <root level="OFF"/>
</configuration>
