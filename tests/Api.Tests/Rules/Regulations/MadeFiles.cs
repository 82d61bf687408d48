using System.IO.Compression;
using System.Text;

namespace Procedures.Api.Tests.Rules.Regulations;

/// <summary>Writes PDF and Word files from their raw parts, so that a test can make what no writer would.</summary>
internal static class MadeFiles
{
    private const string Namespaces =
        "xmlns:w='http://schemas.openxmlformats.org/wordprocessingml/2006/main' xmlns:v='urn:schemas-microsoft-com:vml'";

    public static readonly string Sentences = Repeat("A made-up sentence that gives the page enough text. ", 6);

    public static string Repeat(string text, int count) => string.Concat(Enumerable.Repeat(text, count));

    /// <summary>A PDF with a sound first page and the given second one.</summary>
    /// <param name="objects">get the numbers from 7 on</param>
    public static byte[] Pdf(string content, string resources = "", params string[] objects)
    {
        const string Page = "/Type/Page/Parent 2 0 R/MediaBox[0 0 595 842]";
        const string Font = "/Font<</F<</Type/Font/Subtype/Type1/BaseFont/Helvetica>>>>";
        string[] all =
        [
            "<</Type/Catalog/Pages 2 0 R>>",
            "<</Type/Pages/Count 2/Kids[3 0 R 5 0 R]>>",
            $"<<{Page}/Contents 4 0 R/Resources<<{Font}>>>>",
            Stream($"BT /F 3 Tf 20 800 Td ({Sentences}) Tj ET"),
            $"<<{Page}/Contents 6 0 R/Resources<<{Font}{resources}>>>>",
            content,
            .. objects,
        ];
        var file = new StringBuilder("%PDF-1.7\n");
        var table = new StringBuilder($"xref\n0 {all.Length + 1}\n0000000000 65535 f \n");
        foreach (var (index, body) in all.Index())
        {
            table.Append($"{file.Length:D10} 00000 n \n");
            file.Append($"{index + 1} 0 obj\n{body}\nendobj\n");
        }
        var trailer = $"trailer\n<</Root 1 0 R/Size {all.Length + 1}>>\nstartxref\n{file.Length}\n%%EOF\n";
        return Encoding.Latin1.GetBytes($"{file}{table}{trailer}");
    }

    public static string Stream(string data, string entries = "") =>
        $"<<{entries}/Length {data.Length}>>\nstream\n{data}\nendstream";

    public static string PackedStream(string data)
    {
        using var packed = new MemoryStream();
        using (var packing = new ZLibStream(packed, CompressionLevel.Fastest))
            packing.Write(Encoding.Latin1.GetBytes(data));
        return Stream(Encoding.Latin1.GetString(packed.ToArray()), "/Filter/FlateDecode");
    }

    /// <summary>A Word file whose body ends with a sound paragraph. Its main part is named as by Word Online.</summary>
    public static byte[] Word(string body, string header = "", string numbering = "", string styles = "")
    {
        const string Schemas = "http://schemas.openxmlformats.org";
        (string Name, string Type, string Root, string Content)[] parts =
        [
            ("document2", "document.main", "document", $"<w:body>{body}{Paragraph(Sentences)}</w:body>"),
            ("header", "header", "hdr", header),
            ("numbering", "numbering", "numbering", numbering),
            ("styles", "styles", "styles", styles),
        ];
        var types = parts.Select(part =>
            $"<Override PartName='/word/{part.Name}.xml' "
            + $"ContentType='application/vnd.openxmlformats-officedocument.wordprocessingml.{part.Type}+xml'/>"
        );
        using var file = new MemoryStream();
        using (var package = new ZipArchive(file, ZipArchiveMode.Create))
        {
            Add(
                "[Content_Types].xml",
                $"<Types xmlns='{Schemas}/package/2006/content-types'><Default Extension='rels' "
                    + "ContentType='application/vnd.openxmlformats-package.relationships+xml'/>"
                    + $"{string.Concat(types)}</Types>"
            );
            Add("_rels/.rels", Links([("officeDocument", "document2")]));
            Add("word/_rels/document2.xml.rels", Links(parts.Skip(1).Select(part => (part.Type, part.Name))));
            foreach (var (name, _, root, content) in parts)
                Add($"word/{name}.xml", $"<w:{root} {Namespaces}>{content}</w:{root}>");

            void Add(string path, string xml)
            {
                using var writer = new StreamWriter(package.CreateEntry(path, CompressionLevel.Fastest).Open());
                writer.Write(xml);
            }
        }
        return file.ToArray();

        static string Links(IEnumerable<(string Type, string Part)> targets)
        {
            var links = targets.Select(target =>
                $"<Relationship Id='{target.Part}' Target='/word/{target.Part}.xml' "
                + $"Type='{Schemas}/officeDocument/2006/relationships/{target.Type}'/>"
            );
            return $"<Relationships xmlns='{Schemas}/package/2006/relationships'>"
                + $"{string.Concat(links)}</Relationships>";
        }
    }

    public static string Paragraph(string text) => $"<w:p><w:r><w:t>{text}</w:t></w:r></w:p>";
}
