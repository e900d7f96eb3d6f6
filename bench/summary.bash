# Summarizes the rounds of a benchmark. Each file has one value per line, in the order of the rounds.
# shellcheck shell=bash

# quartiles FILE: prints the first quartile, the median and the third quartile.
quartiles() {
  sort -g "$1" | awk '
    function at(share,  rank, low) {
      rank = 1 + share * (NR - 1)
      low = int(rank)
      return v[low] + (rank - low) * (v[low + 1] - v[low])
    }
    { v[NR] = $1 }
    END { print at(0.25), at(0.5), at(0.75) }'
}

median() { quartiles "$1" | cut -d' ' -f2; }

ratio() { awk -v a="$1" -v b="$2" 'BEGIN { printf "%.2f", a / b }'; }

# spread FILE [FORMAT]: prints the median, and in brackets the range of the middle half of the values.
spread() {
  quartiles "$1" | awk -v f="${2:-%.2f}" '{ printf f " (" f " to " f ")", $2, $1, $3 }'
}

# compare OURS THEIRS: prints the median and spread of the ratios of each round. If the spread is larger than the
# difference from 1, the run does not show which is greater, and a warning is printed instead.
compare() {
  if (($(wc -l <"$1") < 3)); then
    printf 'warning: too few rounds'
    return
  fi
  quartiles <(paste "$1" "$2" | awk '{ print $1 / $2 }') | awk '{
    difference = $2 > 1 ? $2 - 1 : 1 - $2
    if ($3 - $1 > difference || difference == 0) printf "warning: within the noise (%.2f to %.2f)", $1, $3
    else printf "%.2f (%.2f to %.2f)", $2, $1, $3
  }'
}
