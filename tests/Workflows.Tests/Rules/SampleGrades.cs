using Procedures.Rules;

namespace Procedures.Workflows.Tests.Rules;

/// <summary>Rules of a small rating beside the shipped ones: four grades, points, gates and a quota. From 2027 "good" begins at 80 points.</summary>
internal static class SampleGrades
{
    private const string Words =
        """ "basis": null, "scope": "country", "state": "assumed", "vi": "x", "en": "x", "from": """;

    public static readonly RuleBook Book = RuleBook.Create([
        .. ShippedRules.Book.All,
        .. RuleBook
            .Load([
                $$"""
                { "rules": [
                  { "id": "sample.grades", "version": "1", "to": null, {{Words}} "2016-01-01", "content": { "kind": "grades", "vi": "xếp loại", "en": "graded", "grades": [
                    { "id": "excellent", "vi": "Hoàn thành xuất sắc nhiệm vụ", "en": "Excellent", "shortVi": "Xuất sắc", "accumulates": "always" }, { "id": "good", "vi": "Hoàn thành tốt nhiệm vụ", "en": "Good", "shortVi": "Tốt", "accumulates": "always" },
                    { "id": "completed", "vi": "Hoàn thành nhiệm vụ", "en": "Completed", "shortVi": "Hoàn thành", "accumulates": "always" }, { "id": "not-completed", "vi": "Không hoàn thành nhiệm vụ", "en": "Not completed", "shortVi": "Không hoàn thành", "accumulates": "always" } ] } },
                  { "id": "sample.discipline", "version": "1", "to": null, {{Words}} "2016-01-01", "content": { "kind": "grades", "grades": [
                    { "id": "expulsion", "vi": "khai trừ", "en": "expulsion", "accumulates": "never", "toPropose": "sample.third" }, { "id": "warning", "vi": "cảnh cáo", "en": "warning", "accumulates": "always" }, { "id": "none", "vi": "không áp dụng", "en": "none", "accumulates": "always" } ] } },
                  { "id": "sample.bands", "version": "1", "to": "2026-12-31", {{Words}} "2016-01-01", "content": { "kind": "bands", "bands": [
                    { "id": "excellent", "vi": "Xuất sắc", "en": "Excellent", "from": 90 }, { "id": "good", "vi": "Tốt", "en": "Good", "from": 70 }, { "id": "completed", "vi": "Hoàn thành", "en": "Completed", "from": 50 }, { "id": "not-completed", "vi": "Không hoàn thành", "en": "Not completed", "from": 0 } ] } },
                  { "id": "sample.bands", "version": "2", "to": null, {{Words}} "2027-01-01", "content": { "kind": "bands", "bands": [
                    { "id": "excellent", "vi": "Xuất sắc", "en": "Excellent", "from": 90 }, { "id": "good", "vi": "Tốt", "en": "Good", "from": 80 }, { "id": "completed", "vi": "Hoàn thành", "en": "Completed", "from": 50 }, { "id": "not-completed", "vi": "Không hoàn thành", "en": "Not completed", "from": 0 } ] } },
                  { "id": "sample.gates", "version": "1", "to": null, {{Words}} "2016-01-01", "content": { "kind": "gates", "gates": [
                    { "id": "beyond", "blocks": ["excellent"], "unless": { "field": "terms.beyond", "op": "at-least", "value": 0.3 }, "vi": "mới {terms.beyond} nhiệm vụ vượt yêu cầu, cần 30 %", "en": "only {terms.beyond} of tasks beyond requirement, 30 % needed" },
                    { "id": "disciplined", "blocks": ["excellent", "good", "completed"], "unless": { "field": "terms.disciplined", "op": "is-not", "value": true }, "vi": "bị kỷ luật trong năm", "en": "disciplined this year" } ] } },
                  { "id": "sample.quarter-gates", "version": "1", "to": null, {{Words}} "2016-01-01", "content": { "kind": "gates", "gates": [
                    { "id": "quarter", "blocks": ["excellent"], "unless": { "field": "terms.quarter", "op": "at-least", "value": 1 }, "vi": "quý II không hoàn thành nhiệm vụ", "en": "quarter II not completed" } ] } },
                  { "id": "sample.criteria", "version": "1", "to": null, {{Words}} "2016-01-01", "content": { "kind": "criteria", "groups": [ { "id": "general", "vi": "Tiêu chí chung", "en": "General" }, { "id": "results", "vi": "Kết quả", "en": "Results" } ], "criteria": [
                    { "id": "conduct", "group": "general", "vi": "Phẩm chất", "en": "Conduct", "max": 30, "step": 0.1 }, { "id": "quality", "group": "results", "vi": "Chất lượng", "en": "Quality", "max": 50, "step": 0.1 },
                    { "id": "progress", "group": "results", "vi": "Tiến độ", "en": "Progress", "max": 20, "step": 0.1, "when": { "field": "terms.noPlan", "op": "is-not", "value": true } } ] } },
                  { "id": "sample.majority", "version": "1", "to": null, {{Words}} "2016-01-01", "content": { "kind": "threshold", "threshold": { "comparator": "more-than", "part": 1, "whole": 2 }, "base": "vote.base.cell" } },
                  { "id": "sample.third", "version": "1", "to": null, {{Words}} "2016-01-01", "content": { "kind": "threshold", "threshold": { "comparator": "at-least", "part": 1, "whole": 3 }, "base": "vote.base.cell" } },
                  { "id": "sample.quota", "version": "1", "to": null, {{Words}} "2016-01-01", "content": { "kind": "cap", "part": 1, "whole": 5, "joinBelow": 5 } }
                ] }
                """,
            ])
            .All,
    ]);
}
