using Procedures.Definitions;

namespace Procedures.Formats;

/// <summary>Recognises the files of Elsa 2, which cannot be read here.</summary>
public static class Elsa2
{
    public static readonly Text UnsupportedMessage = new(
        "Đây là tệp của Elsa 2. Hệ thống chỉ đọc định dạng của Elsa 3; đề nghị vẽ lại quy trình.",
        "This is an Elsa 2 file. Only Elsa 3 files are supported, so recreate the workflow in the designer."
    );

    /// <summary>Elsa 2 lists the activities at the top of the file. Elsa 3 has them in a root.</summary>
    public static bool IsElsa2File(WorkflowDocument document) =>
        HasProperty(document, "activities") && !HasProperty(document, "root");

    private static bool HasProperty(WorkflowDocument document, string name) =>
        document.Json.Any(property => property.Key.Equals(name, StringComparison.OrdinalIgnoreCase));
}
