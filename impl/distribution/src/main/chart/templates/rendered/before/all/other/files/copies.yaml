{{- /*
A release can contain this chart several times, and the names and claims of the copies must not overlap.
So each copy enters itself in .Release, which all charts share. Helm renders the deepest paths first, and this one is
deep enough to come before the other files of a copy that is nested two charts further down.
*/ -}}
{{- $name := include "binnacle.name" . -}}
{{- $services := list (include "binnacle.clientService" .) (include "binnacle.peerService" .) -}}
{{- $copies := .Release.binnacleCopies | default list -}}
{{- range $copies -}}
  {{- if eq .name $name -}}
    {{- fail (print "the subcharts " .chart " and " $.Chart.Name " both name their cluster " $name
          ". Give each new one a nameOverride, such as its alias") -}}
  {{- else if or (has (first $services) .services) (has (last $services) .services) -}}
    {{- fail (print "the subcharts " .chart " and " $.Chart.Name " have a Service of the same name") -}}
  {{- end -}}
{{- end -}}
{{- $copy := dict "chart" .Chart.Name "name" $name "services" $services "claims" (include "binnacle.claims" .) -}}
{{- $_ := set .Release "binnacleCopies" (append $copies $copy) -}}
