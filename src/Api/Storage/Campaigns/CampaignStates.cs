namespace Procedures.Api.Storage.Campaigns;

/// <summary>How far a campaign is. The names stand in the database and in the API.</summary>
public static class CampaignStates
{
    /// <summary>Its scope is being laid down; its cases are being opened; somebody has stopped that; all are open; the step is over.</summary>
    public const string Preparing = "preparing",
        Opening = "opening",
        Stopped = "stopped",
        Running = "running",
        Ended = "ended";

    /// <summary>It is over and its cases are about to end: what they were asked for was worked on, or nobody needs it any more.</summary>
    public const string Answered = "answered",
        Withdrawn = "withdrawn";

    /// <summary>The case that launched it is discarded, and its open cases are about to follow.</summary>
    public const string Discarded = "discarded";
}
