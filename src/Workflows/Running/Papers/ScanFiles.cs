namespace Procedures.Running;

/// <summary>Adds scans to a line of the dossier, and removes them.</summary>
internal sealed class ScanFiles(Run run) : RunPart(run)
{
    /// <summary>The maximum number of files at a time. A longer paper should be scanned into one file.</summary>
    private const int MaxScans = 30;

    internal Decision Add(AddScans scans)
    {
        RefuseUnless(
            scans.Files is { IsDefaultOrEmpty: false, Length: <= MaxScans } files
                && files.Distinct().Count() == files.Length
                && files.All(Facts.FileExists),
            Refusal.Invalid(
                "files",
                $"Đề nghị chọn ảnh hoặc bản quét, nhiều nhất {MaxScans} tệp một lần.",
                $"Choose up to {MaxScans} photos or scans at a time."
            )
        );
        Emit(new PaperScanned(scans.Line, scans.Files));
        return Accept(Nothing);
    }

    internal Decision Remove(TakeOffScan scan)
    {
        RefuseUnless(
            !string.IsNullOrWhiteSpace(scan.Reason),
            Refusal.Invalid("reason", "Đề nghị ghi rõ lý do bỏ ảnh này.", "Enter a reason for removing this photo.")
        );
        RefuseUnless(Facts.FileExists(scan.File), Refusal.Invalid("file", "Không có ảnh này.", "Photo not found."));
        Emit(new ScanTakenOff(scan.Line, scan.File, scan.Reason.Trim()));
        return Accept(Nothing);
    }
}
