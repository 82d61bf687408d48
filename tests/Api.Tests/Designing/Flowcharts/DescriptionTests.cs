using System.Net;
using DocumentFormat.OpenXml;
using DocumentFormat.OpenXml.Packaging;
using DocumentFormat.OpenXml.Validation;
using Procedures.Api.Tests.Papers;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Tests;

namespace Procedures.Api.Tests.Designing.Flowcharts;

/// <summary>A procedure as a Word file and a PDF file.</summary>
[Collection<WithOwnProcedures>]
[Trait("group", "slow")]
public sealed class DescriptionTests(AHost host)
{
    private Task<HttpClient> SecretaryAsync() => host.AsAsync(host.UserWith("cell-secretary"));

    private static async Task<string> TextAsync(HttpClient reader, string address) =>
        await Poppler.TextAsync(await reader.GetByteArrayAsync($"/api/procedures/{address}"));

    [Fact]
    public async Task An_official_reads_grounds_steps_and_diagram_but_no_restricted_step()
    {
        var administrator = await host.AdministratorAsync();
        var secret = (string)
            (await administrator.DefinitionAsync("admission")).Step("political-review")["metadata"]!["displayText"]!;
        (await TextAsync(administrator, "admission/pdf?draft=true")).ShouldContain(secret);

        var text = await TextAsync(await SecretaryAsync(), "admission/pdf");
        text.ShouldNotContain(secret);
        foreach (
            var words in (string[])
                [
                    "2. Căn cứ. Điều lệ Đảng",
                    "III. Chi bộ xem xét",
                    "ngày làm việc*",
                    "SƠ ĐỒ THEO GIAI ĐOẠN",
                    "29. Lễ kết nạp",
                ]
        )
            text.ShouldContain(words);
    }

    [Fact]
    public async Task A_draft_says_what_changed_and_a_cell_secretary_cannot_read_it()
    {
        var administrator = await host.AdministratorAsync();
        var definition = await administrator
            .SaveAsync(Editing.SmallDefinition("described"), publish: true)
            .SavedAsync();
        definition.Step("decide")["metadata"]!["displayText"] = "Xét <b>lại</b> & ký";
        await administrator.SaveAsync(definition).SavedAsync();

        var draft = await TextAsync(administrator, "described/pdf?draft=true");
        draft.ShouldContain("Thay đổi so với phiên bản 1");
        draft.ShouldContain("Bước 2 “Xét <b>lại</b> & ký”");
        draft.ShouldContain("NGƯỜI PHÊ DUYỆT");
        var secretary = await SecretaryAsync();
        (await TextAsync(secretary, "described/pdf")).ShouldNotContain("& ký");
        (await secretary.GetAsync("/api/procedures/described/pdf?draft=true")).StatusCode.ShouldBe(
            HttpStatusCode.NotFound
        );
    }

    [Fact]
    public async Task A_draft_without_lines_is_described()
    {
        var administrator = await host.AdministratorAsync();
        var definition = Editing.SmallDefinition("loose");
        definition["root"]!["connections"]!.AsArray().Clear();
        definition.Step("decide").Remove("who");
        await administrator.SaveAsync(definition).SavedAsync();
        (await TextAsync(administrator, "loose/pdf?draft=true")).ShouldContain("II. Trường hợp khác");
    }

    [Fact]
    public Task A_large_procedure_exports_complete_Word_and_PDF_files() => CheckFilesAsync("member-discipline");

    [Fact, Trait("group", "procedures")]
    public async Task Every_procedure_exports_complete_Word_and_PDF_files()
    {
        foreach (var folder in new DirectoryInfo(Repository.Workflows).GetDirectories())
            if (folder.GetFiles("workflow.json").Length > 0)
                await CheckFilesAsync(folder.Name);
    }

    private async Task CheckFilesAsync(string id)
    {
        var administrator = await host.AdministratorAsync();
        using var bytes = new MemoryStream(
            await administrator.GetByteArrayAsync($"/api/procedures/{id}/word?draft=true")
        );
        using var word = WordprocessingDocument.Open(bytes, isEditable: false);
        new OpenXmlValidator(FileFormatVersions.Microsoft365)
            .Validate(word)
            .Select(fault => fault.Description)
            .ShouldBeEmpty(id);
        var pdf = await TextAsync(administrator, $"{id}/pdf?draft=true");
        pdf.ShouldNotContain("□", customMessage: id);
        var steps = (await administrator.DefinitionAsync(id))["root"]!["activities"]!.AsArray();
        foreach (var step in steps.Where(step => (string?)step!["type"] != "Elsa.Start"))
        {
            var inBox = $". {step!["metadata"]!["displayText"]}";
            word.MainDocumentPart!.Document!.InnerText.ShouldContain(inBox);
            pdf.ShouldContain(inBox);
        }
    }
}
