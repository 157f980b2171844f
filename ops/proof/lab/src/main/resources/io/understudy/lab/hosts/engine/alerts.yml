groups:
  - name: engine
    rules:
      - alert: EngineRuns
        expr: engine_epoch > 0
