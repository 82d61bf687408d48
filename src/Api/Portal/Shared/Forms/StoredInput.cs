using System.Security.Cryptography;
using System.Text;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Primitives;

namespace Procedures.Api.Portal.Shared.Forms;

/// <summary>
/// An input that shows a stored value. The form also posts the value that was stored when it was opened, so that it
/// cannot undo somebody else's later change.
/// See docs/developers/architecture.md#concurrent-edits.
/// </summary>
/// <param name="Value">what is stored now, written as the input holds it</param>
public sealed record StoredInput(string Name, string Label, string? Value)
{
    private const string OpenedOnPrefix = "was-";

    /// <summary>The value in words, for a choice or a checkbox. Empty: a message must not repeat the value.</summary>
    public string? Words { get; init; }

    /// <summary>The name of the hidden input that holds the value from when the form was opened.</summary>
    internal string OpenedOnName => OpenedOnPrefix + Name;

    /// <summary>
    /// Changes to this value cannot be merged, so every change by somebody else is reported as a conflict.
    /// </summary>
    private bool IsWatched { get; init; }

    /// <summary>Something that the form replaces as a whole. The page carries only its hash.</summary>
    public static StoredInput Watched(string name, string label, string? content) =>
        new(name, label, Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes(content ?? "")), 0, 8))
        {
            IsWatched = true,
            Words = "",
        };

    public static StoredInput Checkbox(string name, string label, bool isTicked) =>
        new(name, label, isTicked ? "on" : null) { Words = "" };

    internal static bool IsOpenedOnName(string name) => name.StartsWith(OpenedOnPrefix, StringComparison.Ordinal);

    /// <summary>
    /// Brings a posted form up to date. An input that the user left alone takes the stored value. If the user and somebody else have both
    /// changed it, it keeps what was typed and gets an error. Sending the form again then saves it.
    /// </summary>
    internal static (IFormCollection Form, FormErrors Conflicts) Merge(
        IFormCollection posted,
        IEnumerable<StoredInput> inputs,
        Language language
    )
    {
        StoredInput[] changed = [.. inputs.Where(input => input.HasChangedSince(posted))];
        if (changed.Length == 0)
            return (posted, FormErrors.None);

        var merged = posted.ToDictionary(StringComparer.OrdinalIgnoreCase);
        var conflicts = FormErrors.None;
        foreach (var input in changed)
        {
            var typed = LastOf(posted[input.Name]);
            if (!input.IsWatched && typed == LastOf(posted[input.OpenedOnName]))
                merged[input.Name] = input.Value ?? "";
            else if (input.IsWatched || typed != LastOf(input.Value))
                conflicts = conflicts.With(input.Name, input.ConflictMessage().In(language));
            merged[input.OpenedOnName] = input.Value ?? "";
        }

        var summary = conflicts.Any
            ? language.Say("Chưa ghi, vì có người vừa sửa", "Not saved: somebody else has made a change")
            : "";
        return (new FormCollection(merged, posted.Files), conflicts with { Summary = summary });
    }

    private bool HasChangedSince(IFormCollection posted) =>
        posted.TryGetValue(OpenedOnName, out var openedOn) && LastOf(openedOn) != LastOf(Value);

    /// <summary>
    /// Takes the last value, because a checkbox may follow a hidden input of the same name. Normalises line endings,
    /// because browsers change them.
    /// </summary>
    private static string LastOf(StringValues values) => (values.LastOrDefault() ?? "").ReplaceLineEndings("\n").Trim();

    private Text ConflictMessage()
    {
        var change = (Words, Value) switch
        {
            ("", _) => new Text("vừa được người khác sửa", "has just been changed by somebody else"),
            (null, null or "") => new("vừa được người khác xóa", "has just been cleared by somebody else"),
            _ => new(
                $"vừa được người khác sửa thành “{Words ?? Value}”",
                $"has just been changed to “{Words ?? Value}” by somebody else"
            ),
        };
        return new(
            $"“{Label}” {change.Vi}. Đồng chí xem lại; gửi lần nữa thì nội dung của đồng chí được ghi.",
            $"“{Label}” {change.En}. Check it. If you submit again, your entry is saved."
        );
    }
}
