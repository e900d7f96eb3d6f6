
# Offers those of some words that begin like the word at the cursor; of a list with commas, like its last part.
_goto_offer() {
  local word part=$2 before=${3:-}
  if [[ $part = *,* ]]; then
    before=$before${part%,*},
    part=${part##*,}
  fi
  for word in $1; do
    if [[ $word = "$part"* ]]; then COMPREPLY+=("$before$word"); fi
  done
}

_complete_goto() {
  local word=${COMP_WORDS[COMP_CWORD]} last='' command='' flag='' before='' values='' i
  COMPREPLY=()
  if [ "$COMP_CWORD" -gt 0 ]; then last=${COMP_WORDS[COMP_CWORD - 1]}; fi
  for ((i = 1; i < COMP_CWORD; i++)); do
    if [ -n "$(_goto_flags "${COMP_WORDS[i]}")" ]; then
      command=${COMP_WORDS[i]}
      break
    fi
  done

  # bash makes three words of -flag=value, and zsh one.
  if [ "$word" = = ]; then
    flag=$last word=''
  elif [ "$last" = = ]; then
    flag=${COMP_WORDS[COMP_CWORD - 2]}
  elif [[ $word = -*=* ]]; then
    flag=${word%%=*} before=${word%%=*}= word=${word#*=}
  else
    flag=$last
  fi
  if [[ $flag = -* ]]; then
    flag=${flag#-}
    values=$(_goto_values "${command:-serve}:${flag#-}")
  fi
  case $values in
    '') ;;
    ANYTHING) return ;;
    FILE)
      compopt -o filenames 2>/dev/null
      while IFS= read -r i; do COMPREPLY+=("$before$i"); done < <(compgen -f -- "$word")
      return
      ;;
    *)
      _goto_offer "$values" "$word" "$before"
      return
      ;;
  esac

  if [[ $word = --* ]]; then
    _goto_offer "$(_goto_flags "${command:-serve}")" "${word#--}" --
  elif [[ $word = -* ]]; then
    _goto_offer "$(_goto_flags "${command:-serve}")" "${word#-}" -
  elif [ -z "$command" ]; then
    _goto_offer "$_goto_commands" "$word"
  elif [ "$last" = "$command" ]; then
    _goto_offer "$(_goto_arguments "$command")" "$word"
  fi
}

if [ -n "${ZSH_VERSION:-}" ]; then
  autoload -Uz bashcompinit && bashcompinit
fi
complete -o default -F _complete_goto goto
