using Procedures.Definitions;

namespace Procedures.Steps;

/// <summary>A step that sends fields of its case to another system.</summary>
public interface ISendingStep
{
    Sending Sending { get; }
}

/// <param name="Id">its name in the message</param>
/// <param name="Path">where the case holds it</param>
public sealed record SentField(string Id, Text Label, string Path);

/// <summary>What a step sends, and where.</summary>
/// <param name="Connection">the id of a connection that the operator has configured, never an address</param>
public sealed record Sending(string Connection, ImmutableArray<SentField> Fields)
{
    private const int MaxIdLength = 60;

    internal static readonly ImmutableArray<StepInput> Inputs =
    [
        StepInput.Choice(
            "Connection",
            "Hệ thống nhận",
            "Receiving system",
            "Chỉ chọn được hệ thống mà người vận hành máy chủ đã kết nối",
            "Only systems that the server's operator has connected"
        ) with
        {
            Known = StepInput.Connections,
        },
        StepInput.NamedList(
            "Sends",
            "Thông tin gửi đi",
            "Data to send",
            "Số hồ sơ luôn được gửi. Thông tin hạn chế người biết không gửi được",
            "The case number is always sent. Restricted content cannot be sent",
            StepInput.Text("Value", InputEditor.Path, "Lấy từ", "Source", "", "")
        ),
    ];

    internal IEnumerable<Use> Uses => Fields.SelectMany(sent => Use.Value($"sends[{sent.Id}].value", sent.Path));

    /// <summary>An id has only lower-case letters, digits, "-" and "_", so it cannot hold an address.</summary>
    public static bool IsConnectionId(string id) =>
        id.Length is > 0 and <= MaxIdLength
        && id.All(letter => char.IsAsciiLetterLower(letter) || char.IsAsciiDigit(letter) || letter is '-' or '_');

    internal static Sending Read(Source activity) =>
        new(activity["connection"].Input.Text ?? "", [.. activity["sends"].Input.Items.Select(ReadField)]);

    private static SentField ReadField(Source row)
    {
        var id = row["id"].RequiredText("id");
        return new(id, row.Label(id), row["value"].Text ?? "");
    }
}
