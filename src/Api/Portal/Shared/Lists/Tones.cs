using Procedures.Api.Application.Shared.Viewing;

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

    public static string OfDossierLine(string state) =>
        state switch
        {
            "checked" => "done",
            "have" => "soon",
            "expired" or "lapsed" => "late",
            _ => "",
        };

    public static string OfCase(string state) =>
        state switch
        {
            "suspended" => "paused",
            "finished" => "done",
            _ => "",
        };
}
