using Procedures.Steps;

namespace Procedures.Api.Application.Designing.Flowcharts.Diagrams;

/// <summary>Who acts at a step, in a word. The style sheet has a colour for each id.</summary>
internal sealed record ActorCategory(string Id, Text Name)
{
    private static readonly ActorCategory Cell = new("cell", new("Chi bộ", "Cell"));
    private static readonly ActorCategory Committee = new("committee", new("Đảng ủy", "Committee"));
    private static readonly ActorCategory Board = new("board", new("Tham mưu", "Board"));
    private static readonly ActorCategory Decider = new("decider", new("Cấp quyết định", "Deciding body"));
    private static readonly ActorCategory Person = new("person", new("Cá nhân", "Individual"));
    private static readonly ActorCategory Automatic = new("automatic", new("Tự động", "Automatic"));

    /// <summary>Classifies a step by its first assignee.</summary>
    public static ActorCategory Classify(Node node)
    {
        if (node is not HumanStep { Who: [var who, ..] })
            return Automatic;
        if (who.Role is not { } role)
            return Person;
        var words = role.Split('-');
        if (words is [_, .., "officer" or "head"] && who.Of != "grassroots")
            return Board;
        if (who.Of == "decider")
            return Decider;
        // the place "cell" is the case's own organisation, which may be a committee
        var isAtCell = who.Of == "cell" && words[0] is not ("committee" or "standing" or "clerk");
        return isAtCell || words[0] == "cell" ? Cell : Committee;
    }
}
