using Procedures.Running;

namespace Procedures.Api.Application.Register;

/// <summary>The command that a change of the register sends to a case. Its key is enough to send it again after a failure.</summary>
internal sealed record ReroutedCase(CaseId Case, Command Command)
{
    private const string RetryReason = "Phân công lại theo một thay đổi trước đó.";

    /// <summary>
    /// Acts as an administrator, because the user's permission was checked when the register was changed.
    /// </summary>
    public static readonly Actor RegisterActor = Actor.Clock with { Administrator = true };

    public string Key =>
        Command switch
        {
            FollowLife => $"{Case} life",
            FollowDetails => $"{Case} details",
            JoinSubject(var person) => $"{Case} joined {person}",
            RerouteWork { Moved: true } => $"{Case} moved",
            _ => $"{Case} rerouted",
        };

    public static ReroutedCase From(string key)
    {
        var parts = key.Split(' ');
        Command command = parts[1] switch
        {
            "life" => new FollowLife { By = RegisterActor },
            "details" => new FollowDetails { By = RegisterActor },
            "joined" => new JoinSubject(new(int.Parse(parts[2], CultureInfo.InvariantCulture))) { By = RegisterActor },
            var other => new RerouteWork(RetryReason) { By = Actor.Clock, Moved = other == "moved" },
        };
        return new(new(Guid.Parse(parts[0])), command);
    }
}
