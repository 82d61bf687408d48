using Procedures.Api.Storage.Access;

namespace Procedures.Api.Application.Access;

/// <summary>
/// A post and who holds it, without display texts, because a province has tens of thousands of posts and a page shows
/// only a hundred.
/// </summary>
/// <param name="Committee">the organisation directly below the province to which it belongs</param>
/// <param name="Person">null: nobody yet</param>
internal sealed record PostRow(
    OrganisationId Place,
    OrganisationId Committee,
    string Role,
    PersonId? Person,
    string? Name
)
{
    public bool IsOffered { get; init; }

    public bool IsOnPaper { get; init; }

    public AccountState? Account { get; set; }

    /// <summary>See <see cref="PostRowView.Account"/>.</summary>
    public string State =>
        Account switch
        {
            _ when IsOnPaper => "paper",
            null => "none",
            { IsEnabled: false } => "disabled",
            { NeedsPassword: true } => "one-time",
            _ => "enabled",
        };

    public bool IsOpen => Person is null || IsOffered || State == "none";

    public bool IsWaiting => State == "one-time" && !IsOffered;

    public bool IsUnconfirmed => State == "enabled" && Account!.IsUnconfirmed;

    public bool CanGetAccount => Person is not null && (IsOffered || State is "none" or "one-time" or "paper");
}
