using System.Security.Cryptography;
using System.Text;
using Microsoft.AspNetCore.Components;
using Procedures.Api.Application.Operation.Setup;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Portal.Shared.Forms;

namespace Procedures.Api.Portal.Operation.Setup;

/// <summary>What the panel beside the switchboard shows.</summary>
/// <param name="Day">as it was typed</param>
public sealed record RolloutForm(string To, string? Day, bool WithRunningPeriod)
{
    public RolloutPreviewView? Preview { get; init; }

    /// <summary>A hash of the change that was previewed. The button that applies it sends this back.</summary>
    public string? ChangeHash { get; init; }
}

/// <summary>A page that changes the switchboard. It applies only the very change whose preview the administrator has seen.</summary>
public abstract class RolloutPageBase : PortalPage
{
    internal const string Board = "/administration/rollout";

    private RolloutPreviewView? preview;
    private string? changeHash;

    [Inject]
    internal RolloutQueries Queries { get; set; } = default!;

    [Inject]
    internal RolloutPreviews Previews { get; set; } = default!;

    [Inject]
    internal RolloutCommands Commands { get; set; } = default!;

    private protected RolloutForm Form =>
        new(PostedText("to") ?? RolloutStates.On, PostedText("day"), PostedText("running") is not null)
        {
            Preview = preview,
            ChangeHash = changeHash,
        };

    /// <summary>The assumed values that the posted form has shown.</summary>
    private protected string[] PostedAcceptances => [.. Posted["accept"].OfType<string>()];

    internal static string WithUnits(string path, IEnumerable<int> units) =>
        Application.Shared.Addresses.With(path, [.. units.Select(unit => ("unit", (string?)$"{unit}"))]);

    private protected async Task SubmitAsync(IReadOnlyList<RolloutCell> cells, bool restOff)
    {
        var day = PostedForm.ParseDate(Form.Day);
        var change = new RolloutChange(cells, Form.To, day, FromNextPeriod: !Form.WithRunningPeriod, restOff);
        changeHash = Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes(JsonSerializer.Serialize(change))));
        if (PostedText("seen") == changeHash)
            await ApplyAsync(change with { Accept = PostedAcceptances });
        else
            await PreviewAsync(change);
    }

    private async Task PreviewAsync(RolloutChange change)
    {
        (preview, var refusal) = await Previews.OfAsync(change, Language);
        if (refusal is not null)
            Refuse(FormErrors.Of(refusal, Language));
    }

    private async Task ApplyAsync(RolloutChange change)
    {
        var refusal = await Commands.ChangeAsync(ActingUser.Of(Viewer), change);
        RefuseOrGo(refusal, $"{Board}?done=changed");
    }
}
