namespace Procedures.Api.Application.Shared;

/// <summary>The setting that says whether a new office is still being set up, and its values.</summary>
internal static class SetupState
{
    public const string Setting = "begin";
    public const string Open = "open";
    public const string Later = "later";
    public const string Finished = "done";
}
