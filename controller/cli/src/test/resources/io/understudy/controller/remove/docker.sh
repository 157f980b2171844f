#!/usr/bin/env bash
# Plays Docker with a stopped project. /srv/calls gets each call that would change something, and /srv/lacking names an image or network.
case " $* " in
  ' --version ') echo 'Docker version 26.1.5, build a72d7cd' ;;
  ' compose version --short ') echo 2.26.1 ;;
  ' compose version ') echo 'Docker Compose version 2.26.1' ;;
  *' config --format json ')
    echo '{"name": "t", "networks": {"default": {"name": "t_default"}, "shared": {"name": "shared", "external": true}}, "services": {
      "ib-gateway": {"image": "gateway-image"},
      "trader": {"image": "trader-image", "restart": "always", "networks": {"default": null, "shared": null},
        "volumes": [{"type": "bind", "source": "/srv/t/state", "target": "/state"},
          {"type": "bind", "source": "/srv/t/reports", "target": "/reports"},
          {"type": "bind", "source": "/srv/t/cache", "target": "/cache"}]}}}' ;;
  ' compose '*' up '*) echo "docker up ${*: -1}" >>/srv/calls ;;
  ' image inspect '* | ' network inspect '*) ! grep -qsxF "${*: -1}" /srv/lacking ;;
  ' ps '*) echo trader ;;
  ' inspect '*)
    echo '[{"Id": "trader", "Name": "/trader", "State": {"Status": "exited"}, "HostConfig": {"RestartPolicy": {"Name": "always"}},
      "Config": {"Labels": {"com.docker.compose.service": "trader", "com.docker.compose.project.working_dir": "/srv/t",
        "com.docker.compose.project": "t", "com.docker.compose.project.config_files": "/srv/t/compose.yaml"}}}]' ;;
  *) echo "docker $*" >>/srv/calls ;;
esac
