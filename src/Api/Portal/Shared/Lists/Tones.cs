using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Reports.Leading;

namespace Procedures.Api.Portal.Shared.Lists;

/// <summary>The colour for a state. It is always shown together with the state's text.</summary>
public static class Tones
{
    public static string Tone(this DeadlineView deadline) =>
        deadline.State switch
        {
            "late" => "late",
            "soon" => "soon",
            "paused" => "paused",
            _ => "",
        };

    public static string Tone(this Signal signal) =>
        signal switch
        {
            Signal.Poor => "late",
            Signal.Watch => "soon",
            Signal.Fine or Signal.Unknown or Signal.NotInUse => "",
        };

    /// <returns>null for a state that needs no attention</returns>
    public static string? IconOf(string tone) =>
        tone switch
        {
            "late" => "circle-alert",
            "soon" => "triangle-alert",
            "done" => "check",
            _ => null,
        };

    public static string ForDossierLine(string state) =>
        state switch
        {
            "checked" => "done",
            "have" => "soon",
            "expired" or "lapsed" => "late",
            _ => "",
        };

    public static string ForCase(string state) =>
        state switch
        {
            "suspended" => "paused",
            "finished" => "done",
            _ => "",
        };
}
