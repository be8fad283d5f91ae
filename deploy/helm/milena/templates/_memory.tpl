{{/* Sizes of memory. Each template prints bytes, and 0 if there is no size. */}}

{{/* Takes a quantity of Kubernetes, such as 4Gi or 1.5G. */}}
{{- define "milena.quantityBytes" }}
{{- $text := toString . }}
{{- $unit := regexFind "[kKMGTP]i?$" $text }}
{{- $factors := dict "" 1 "k" 1e3 "M" 1e6 "G" 1e9 "T" 1e12 "Ki" 1024 "Mi" 1048576 "Gi" 1073741824 "Ti" 1099511627776 }}
{{- mulf (trimSuffix $unit $text | float64) (get $factors $unit | default 0) | int64 }}
{{- end }}

{{/* Takes JVM options. The last maximum counts, and without one the initial size is the least that the heap can have. */}}
{{- define "milena.heapBytes" }}
{{- $maximums := regexFindAll `(^|\s)(-Xmx|-XX:MaxHeapSize=)[0-9]+[kKmMgGtT]?` . -1 }}
{{- $option := $maximums | default (regexFindAll `(^|\s)-Xms[0-9]+[kKmMgGtT]?` . -1) | default (list "0") | last }}
{{- $size := regexFind "[0-9]+[a-zA-Z]?$" $option | upper }}
{{- include "milena.quantityBytes" (regexReplaceAll "([KMGT])$" $size "${1}i") }}
{{- end }}
