package sheet

import (
	"fmt"
	"strconv"

	"github.com/fengqiao/fengqiao/node/domain"
	"github.com/fengqiao/fengqiao/node/internal/lib/media"
)

func itoa(n int) string { return strconv.Itoa(n) }

func refuse(code, zh, en string) *FileError {
	return &FileError{Code: code, Message: domain.Text{ZH: zh, EN: en}}
}

func refuseAt(row int, code, zh, en string) *FileError {
	e := refuse(code, fmt.Sprintf("第 %d 行:%s", row, zh), fmt.Sprintf("Row %d: %s", row, en))
	e.Row = row
	return e
}

func mib(n int64) string {
	if n < 1<<20 {
		return fmt.Sprintf("%d KiB", n>>10)
	}
	return fmt.Sprintf("%d MiB", n>>20)
}

func tooLarge(limit int64) *FileError {
	return refuse("file_too_large", "文件超过 "+mib(limit)+",请拆成几个文件分次导入",
		"The file is larger than "+mib(limit)+". Split it and import the parts.")
}

func tooManyRows(limit int) *FileError {
	return refuse("too_many_rows", fmt.Sprintf("表格超过 %d 行，请拆成几个文件分次导入", limit),
		fmt.Sprintf("The table has more than %d rows. Split it and import the parts.", limit))
}

func tooManyColumns(row, limit int) *FileError {
	return refuseAt(row, "too_many_columns", fmt.Sprintf("超过 %d 列，请删去不用的列后再导入", limit),
		fmt.Sprintf("There are more than %d columns. Delete those not needed.", limit))
}

func errEmpty() *FileError {
	return refuse("empty", "文件里没有内容，请检查是否选错了文件或工作表",
		"There is nothing in the file. Check that it is the right file and sheet.")
}

func noHeader(row int) *FileError {
	return refuse("no_header", fmt.Sprintf("第 %d 行没有表头，请指定表头所在的行", row),
		fmt.Sprintf("There is no header in row %d. Name the row of the header.", row))
}

func errEncoding(row int) *FileError {
	return refuseAt(row, "bad_encoding", "有损坏的字，无法识别。请打开文件，重新输入这个字，保存后再导入",
		"A character is damaged and cannot be read. Open the file, type it again, save and import that.")
}

func errBinary() *FileError {
	return refuse("not_text", "文件不是文本，也不是 XLSX 表格，请导入 CSV 或 XLSX 文件。没有 BOM 的 UTF-16 文本请另存为 UTF-8",
		"The file is neither text nor an XLSX workbook. Import a CSV or XLSX file. Save UTF-16 without a byte order mark as UTF-8.")
}

func errOldExcel() *FileError {
	return refuse("xls", "这是旧格式的 Excel/WPS 文件(.xls 或 .et)。请打开后另存为“Excel 工作簿(*.xlsx)”再导入",
		"This is a workbook of the old format (.xls or .et). Open it, save it as \"Excel Workbook (*.xlsx)\" and import that.")
}

func errPassword() *FileError {
	return refuse("password", "这个工作簿设了打开密码或受保护。请打开后去掉密码或撤销保护、另存为 .xlsx 再导入",
		"The workbook has a password or is protected. Open it, remove the password or the protection, save it as .xlsx and import that.")
}

func errHTML() *FileError {
	return refuse("html", "这其实是一个网页文件(有的系统导出的“.xls”是网页)。请用 Excel 或 WPS 打开后另存为 .xlsx 再导入",
		"This is really a web page (some systems export such files as .xls). Open it in Excel, save it as .xlsx and import that.")
}

func errNotWorkbook(what media.Format) *FileError {
	zh, en := what.Is()
	return refuse("not_a_workbook", zh+"，不是 XLSX 表格，请导入 CSV 或 XLSX 文件", en+", not an XLSX workbook. Import a CSV or XLSX file.")
}

func errMacro() *FileError {
	return refuse("macros", "这是含宏或二进制的工作簿(.xlsm、.xlsb)。请另存为“Excel 工作簿(*.xlsx)”再导入",
		"This is a workbook with macros or of the binary format (.xlsm, .xlsb). Save it as \"Excel Workbook (*.xlsx)\" and import that.")
}

func errBomb() *FileError {
	return refuse("zip_bomb", "工作簿解压后过大或压缩比异常，已拒绝。请新建一个工作簿，只粘贴需要的行后再导入",
		"The workbook unpacks to far too much and was refused. Copy the rows needed into a new workbook and import that.")
}

func errDamaged() *FileError {
	return refuse("damaged", "工作簿已损坏或不完整。请用 Excel 或 WPS 打开并另存为新的 .xlsx 再导入",
		"The workbook is damaged or incomplete. Open it in Excel, save it as a new .xlsx and import that.")
}

func errSheet(name string) *FileError {
	return refuse(
		"no_such_sheet",
		"工作簿里没有名为“"+name+"”的工作表，请核对名称",
		"The workbook has no sheet named "+strconv.Quote(name)+". Check the name.",
	)
}

func errOpenQuote(row int) *FileError {
	return refuseAt(row, "open_quote", "双引号没有配对，从这里起无法分清各列。请检查这一行的双引号",
		"A double quote is not closed, so columns cannot be told apart. Check the quotes in this row.")
}

func cellError(row, column int, value, code, zh, en string) *CellError {
	return &CellError{Row: row, Column: column, Value: shorten(value), Code: code, Message: domain.Text{ZH: zh, EN: en}}
}

// shorten keeps an error list readable; nobody needs 30,000 characters to
// find a cell.
func shorten(s string) string {
	const most = 60
	r := []rune(s)
	if len(r) <= most {
		return s
	}
	return string(r[:most]) + "…"
}

func cellTooLong(row, column, limit int, start string) *CellError {
	return cellError(row, column, start, "cell_too_long", fmt.Sprintf("这一格超过 %d 字，请缩短或改用附件", limit),
		fmt.Sprintf("The cell has more than %d characters. Shorten it or attach a file.", limit))
}

func digitsLost(row, column int, value string) *CellError {
	return cellError(row, column, value, "digits_lost",
		"这一格的长号码被 Excel 存成了数字，后几位已丢失。请把这一列设为“文本”，再重新填写号码",
		"Excel stored a long number as a figure and lost its last digits. Format the column as Text and type it again.")
}

func excelError(row, column int, value string) *CellError {
	return cellError(row, column, value, "excel_error", "这一格是 Excel 的出错值（"+value+"），请改正公式或直接填写",
		"The cell holds an error of Excel ("+value+"). Correct the formula or type the value.")
}

func noResult(row, column int) *CellError {
	return cellError(row, column, "", "no_result", "这一格的公式还没有结果，请用 Excel 或 WPS 打开、保存后再导入",
		"The formula of the cell has no result yet. Open the file in Excel, save it and import it again.")
}

func errSheetName() *FileError {
	return refuse(
		"bad_sheet_name",
		"工作表名应为 1 到 31 个字，不含 : \\ / ? * [ ]，首尾不是单引号",
		"A sheet name has 1 to 31 characters, none of : \\ / ? * [ ], and no apostrophe at its ends.",
	)
}
