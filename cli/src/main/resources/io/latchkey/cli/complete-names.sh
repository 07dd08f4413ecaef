
# shellcheck shell=bash
# Namespaces and keys come from the servers. Nothing here expands them, since a key may have any name.
function _latchkey_complete() {
  local word=${COMP_WORDS[COMP_CWORD]} name of=""
  case ${COMP_WORDS[1]} in
    get | put | ls | rm | watch | history | rollback | audit) ;;
    *) _complete_latchkey; return ;;
  esac
  if [[ $COMP_CWORD -ne 2 || $word == -* ]]; then
    _complete_latchkey
    return
  fi
  if [[ $word == */* ]]; then of=$word; fi
  COMPREPLY=()
  while IFS= read -r name; do
    if [[ $name == "$word"* ]]; then COMPREPLY+=("$(printf %q "$name")"); fi
  done < <("${COMP_WORDS[0]}" ls --names "$of" 2>/dev/null)
  type compopt &>/dev/null && compopt +o default -o nospace 2>/dev/null
}
complete -F _latchkey_complete -o default latchkey latchkey.sh latchkey.bash
