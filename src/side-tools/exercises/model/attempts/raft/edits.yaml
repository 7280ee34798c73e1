right-no-jitter.js:
  right-rpc.js:
    - ["+ Math.random() * 300);", ");"]
right-no-stepdown-check.js:
  right-rpc.js:
    - ["&& get().term === term)", ")"]
# One timeout fails the whole round.
wrong-all-replies.js:
  wrong-return-current-term-2.js:
    - ["}).catch(() => ({ ok: false, term: 0 }))));", "}))).catch(() => []);"]
    - ["return cur();", "return term;"]
wrong-equal-term-clears-vote.js:
  right-rpc.js:
    - ["if (r.term >", "if (!r.ok && r.term >="]
# Needs three votes besides its own.
wrong-four-votes.js:
  base-3.js:
    - ["for (const p", "votes = new Set(); for (const p"]
# Ignores higher terms in replies and backs off; a lagging server climbs one term per round.
wrong-no-catch-up.js:
  wrong-return-current-term-2.js:
    - ["while (true)", "for (let wait = 200; ; wait *= 2)"]
    - ["cur(); node.disk.set('t', Math.max(cur(), ...rs.map((r) => r.term))); await sleep(Math.random() * 800);", "term; await sleep(wait * (1 + Math.random()) / 2);"]
# Retries at a fixed interval, so simultaneous candidates split the vote for ever.
wrong-no-jitter-2.js:
  wrong-stale-votes-2.js:
    - ["sleep(200 + Math.random() * 400);", "sleep(300);"]
    - ["if (votedFor", "if (term === state.term && votedFor"]
# Retries after a fixed delay, so candidates can split votes for ever.
wrong-no-jitter.js:
  base-3.js:
    - ["for (const p", "votes = new Set([node.id]); for (const p"]
    - ["sleep(200 + Math.random() *", "sleep("]
# Does not check after waiting that the term is unchanged, and returns the current term.
wrong-no-term-recheck-2.js:
  wrong-old-votes.js:
    - ["(s.term === term && votes.size >= 3) return", "(votes.size >= 3) return s."]
    - ["else if (voted", "else if (term === s.term && voted"]
# Returns the current term without checking that the votes belong to it.
wrong-no-term-recheck.js:
  base-1.js:
    - ["(state.term === term && votes.size >= 3) return", "(votes.size >= 3) return state."]
    - ["|| (term === state.term && !state.votedFor))", ")"]
# Saves only the term, so after a restart it votes again in that term.
wrong-only-term-saved.js:
  base-1.js:
    - ["node.disk.get('s') ?? { term:", "{ term: node.disk.get('s') ??"]
    - ["node.disk.set('s', s);", "node.disk.set('s', s.term);"]
wrong-own-vote-not-persisted.js:
  solution.js:
    - ["node.show(`T${term} for ${votedFor ?? '?'}`); }", "}"]
    - ["save(term, node.id);", "state = { term, votedFor: node.id };"]
wrong-own-vote-not-saved.js:
  right-rpc.js:
    - ["votedFor: node.id", "votedFor: null"]
# Doesn't save the candidate's own vote.
wrong-own-vote-unsaved.js:
  wrong-stale-votes-2.js:
    - ["update(term, node.id);", "state = { term, votedFor: node.id };"]
    - ["if (votedFor", "if (term === state.term && votedFor"]
# Does not save its vote for itself.
wrong-own-vote-volatile.js:
  wrong-old-votes.js:
    - ["save(term, node.id);", "s = { term, voted: node.id };"]
    - ["else if (voted", "else if (term === s.term && voted"]
# Sends the vote before saving it.
wrong-reply-before-save.js:
  base-2.js:
    - ["save({ term, votedFor: candidate });", "state = { term, votedFor: candidate };"]
    - ["}); node.on('vote',", "save(state); }); node.on('vote',"]
# Sends the vote before saving it.
wrong-reply-first-5.js:
  wrong-old-votes-5.js:
    - ["node.on('req',({term},c)=>{if(term>s.term)up(term,c);node.send(c,'vote',s)});", "node.on('req',({term},c)=>{if(term>s.term){node.send(c,'vote',{term,v:c});up(term,c)}else node.send(c,'vote',s)});"]
    - ["node.on('vote',({term,v},f)=>{if(term>s.term)up(term,null);if(v===node.id)votes.add(f)});", "node.on('vote',({term,v},f)=>{if(term>s.term)up(term,null);if(term===s.term&&v===node.id)votes.add(f)});"]
# Returns the current term, not the term that it won.
wrong-return-current-term-4.js:
  wrong-no-term-learning.js:
    - ["return term;", "return cur(); node.disk.set('t', Math.max(cur(), ...rs.map((x) => x?.term ?? 0)));"]
# Returns the current term, which may have advanced since the votes were cast.
wrong-return-current-term.js:
  base-3.js:
    - ["for (const p", "votes = new Set([node.id]); for (const p"]
    - ["(state.term === term && votes.size >= 3) return", "(votes.size >= 3) return state."]
# Returns state.term without checking that it is still the term that was won.
wrong-returns-current-term-2.js:
  base-2.js:
    - ["(state.term === term && votes.size >= 3) return", "(votes.size >= 3) return state."]
wrong-returns-current-term.js:
  right-rpc.js:
    - ["&& get().term === term) return term;", ") return get().term;"]
# The candidate does not save its own vote.
wrong-self-vote-not-saved.js:
  base-2.js:
    - ["save({ term, votedFor: node.id });", "state = { term, votedFor: node.id };"]
# The vote for itself is not saved.
wrong-self-vote-unsaved.js:
  base-1.js:
    - ["save({ term, votedFor: node.id });", "state = { term, votedFor: node.id };"]
    - ["|| (term === state.term && !state.votedFor))", ")"]
# Does not persist the vote for itself.
wrong-self-vote-volatile.js:
  base-3.js:
    - ["set({ term, votedFor: node.id });", "state = { term, votedFor: node.id }; votes = new Set([node.id]);"]
# Counts votes from earlier terms.
wrong-stale-votes.js:
  base-2.js:
    - ["(term === state.term &&", "("]
# A refusal of the same term clears the vote.
wrong-step-down-equal.js:
  base-1.js:
    - ["> state.term)", ">= state.term && votedFor !== node.id)"]
# A refusal in the current term clears votedFor, so the server can vote twice in it.
wrong-stepdown-clears-vote.js:
  base-1.js:
    - ["term }, from)", "term }, candidate)"]
    - ["from }); node.send(from, 'vote', state);", "candidate }); node.send(candidate, 'vote', state);"]
    - ["> state.term)", ">= state.term && votedFor !== node.id)"]
# Persists the term but not the vote, and grants when it has no vote.
wrong-term-only-saved.js:
  base-1.js:
    - ["(s) => { state = s; node.disk.set('s', s);", "s => { node.disk.set('s', { term: s.term, votedFor: null }); state = s;"]
# Saves the term but not the vote, and grants a vote when votedFor is null.
wrong-term-only.js:
  base-1.js:
    - ["node.disk.set('s', s);", "node.disk.set('s', { term: s.term, votedFor: null });"]
    - ["term }, from)", "term }, candidate)"]
    - ["from }); node.send(from, 'vote', state);", "candidate }); node.send(candidate, 'vote', state);"]
# After a lost election, saves a term that ignores votes given meanwhile.
wrong-term-regress.js:
  wrong-no-term-learning.js:
    - ["await sleep(Math.random()", "node.disk.set('t', Math.max(term, ...rs.map((x) => x?.term ?? 0))); await sleep(Math.random()"]
# After losing, saves a term computed from a stale copy, which can lower it.
wrong-term-rollback-2.js:
  wrong-return-current-term-2.js:
    - ["return cur();", "return term;"]
    - ["Math.max(cur(), ...rs.map((r)", "Math.max(term, ...rs.map((r)"]
wrong-vote-not-persisted.js:
  solution.js:
    - ["node.disk.get('state') ??", ""]
    - ["node.disk.set('state', state); node.show(`T${term} for ${votedFor ?? '?'}`); }", "}"]
# Clears its vote on a refusal of the same term.
wrong-vote-reset-same-term.js:
  base-1.js:
    - ["(s) => { state = s;", "s => {"]
    - ["}; let votes", "state = s; }; let votes"]
    - ["> state.term)", "> state.term || (term === state.term && votedFor !== node.id))"]
# Saves the term but not the vote.
wrong-votedfor-unsaved.js:
  wrong-stale-votes-2.js:
    - ["node.disk.set('s', state);", "node.disk.set('s', { term, votedFor: null });"]
    - ["c) => { if (term > state.term)", "c) => { if (term > state.term || (term === state.term && !state.votedFor))"]
    - ["if (votedFor", "if (term === state.term && votedFor"]
# Keeps votes between rounds of one campaign.
wrong-votes-not-reset.js:
  base-3.js:
    - ["while (true)", "votes = new Set([node.id]); while (true)"]
