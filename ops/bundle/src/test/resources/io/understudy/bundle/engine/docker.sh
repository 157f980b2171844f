#!/usr/bin/env bash
# Plays Docker for the engine's agent. The file containers has a line for each, as the agent's format prints it, and project.json is what Compose resolves.
cd "${0%/*}" || exit
case " $* " in
  *' version '*) echo 'Docker Compose version 2.26.1' ;;
  *' config --format json '*) cat project.json ;;
  *' up '*'--no-deps '*) echo "up ${*: -2}" >>calls; sed -i "/^.${*: -1}|/s/exited/running/" containers ;;
  *' up '*)
    all=$*; echo "up${all##* never}" >>calls
    printf '%s\n' '/migrate|exited|0|no|migrate|False|compose.yaml|1' '/trader|running|0|no|trader|False|compose.yaml|1' >>containers ;;
  ' network '* | ' volume '*) exit 1 ;;
  ' image '*) [ ! -e pruned ] ;;
  ' compose '*' stop '*) sed -i '/^.trader/s/running/exited/' containers ;;
  ' ps '*) cut -d'|' -f1 containers ;;
  ' inspect '*) cat containers ;;
  ' update '*) sed -i "/^.$3|/s/|always|/|no|/" containers ;;
  *) exit 1 ;;
esac
