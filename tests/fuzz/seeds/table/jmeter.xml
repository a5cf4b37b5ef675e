<testResults>
<sample t="9" ts="1700000000000"><httpSample t="5" ts="1700000000001"/></sample>
</testResults>
