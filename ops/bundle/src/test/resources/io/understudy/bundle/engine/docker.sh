#!/usr/bin/env bash
# Plays Docker for the engine's agent. The file containers has a line for each, as the agent's format prints it.
cd "${0%/*}" || exit
case " $* " in
  *' version '*) echo 'Docker Compose version 2.26.1' ;;
  *' config --images '*) echo trader ;;
  *' config '*) printf '%s\n' 'name: engine' services: '  migrate:' '    image: trader' '  trader:' '    restart: always' networks: '  default:' '    name: engine_default' ;;
  *' up '*) printf '%s\n' '/migrate|exited|0|no|migrate|False|compose.yaml' '/trader|running|0|no|trader|False|compose.yaml' >>containers ;;
  ' compose '*' stop '*) sed -i '/^.trader/s/running/exited/' containers ;;
  ' ps '*) cut -d'|' -f1 containers ;;
  ' inspect '*) cat containers ;;
  ' update '*) sed -i "/^.$3|/s/|always|/|no|/" containers ;;
  *) exit 1 ;;
esac
