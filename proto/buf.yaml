# For `buf lint`, which ops/lib/lint.sh runs.
version: v2
modules:
  - path: src/main/proto
lint:
  use:
    - STANDARD
  except:
    # Calls share their messages on purpose: every command answers with a stream of Progress.
    - RPC_REQUEST_RESPONSE_UNIQUE
    - RPC_REQUEST_STANDARD_NAME
    - RPC_RESPONSE_STANDARD_NAME
  ignore_only:
    # These services are released, and the name of a service is part of each call.
    SERVICE_SUFFIX:
      - src/main/proto/understudy/v1/control_plane.proto
      - src/main/proto/understudy/v1/drill.proto
      - src/main/proto/understudy/v1/peer.proto
