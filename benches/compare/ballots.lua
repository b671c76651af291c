-- Lets wrk post each line of a file once.

local requests, sent = {}, 0

function init(args)
  for ballot in io.lines(args[1]) do
    requests[#requests + 1] = wrk.format("POST", nil, { ["Content-Type"] = "application/json" }, ballot)
  end
end

function request()
  sent = sent + 1
  return assert(requests[sent], "the signed ballots have run out; raise --rate-max")
end
