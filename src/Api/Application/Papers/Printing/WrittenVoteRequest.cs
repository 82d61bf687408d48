using Procedures.Running;

namespace Procedures.Api.Application.Papers.Printing;

/// <summary>How a committee was asked for its vote in writing. The vote's own form does not record this.</summary>
/// <param name="Asked">the number of members who were asked</param>
public sealed record WrittenVoteRequest(DateOnly SentOn, int Asked)
{
    /// <summary>Returns the request that led to each step's last completion, up to an entry.</summary>
    public static IReadOnlyDictionary<string, WrittenVoteRequest> ListByStep(IEnumerable<CaseEntry> entries, int upTo)
    {
        var openRounds = new HashSet<int>();
        var byWorkItem = new Dictionary<int, WrittenVoteRequest>();
        var byStep = new Dictionary<string, WrittenVoteRequest>();
        foreach (var entry in entries.Where(entry => entry.Number <= upTo))
        foreach (var @event in entry.Events)
            switch (@event)
            {
                // every answer changes the round too, but only the first change sends the question
                case WrittenRoundChanged { Item: { InWriting: { } round } item }:
                    if (openRounds.Add(item.Id))
                        byWorkItem[item.Id] = new(entry.At.Day, round.Members.Length);
                    break;
                case WrittenRoundChanged ended:
                    openRounds.Remove(ended.Item.Id);
                    break;
                case WorkItemCompleted done when byWorkItem.TryGetValue(done.WorkItem, out var request):
                    byStep[done.Step] = request;
                    break;
                case WorkItemCompleted done:
                    byStep.Remove(done.Step);
                    break;
            }
        return byStep;
    }
}
