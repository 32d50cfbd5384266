#include "textflag.h"

// Byte shuffles that rotate each word to the right by 24 and 16 bits.
DATA right24<>+0(SB)/8, $0x0201000706050403
DATA right24<>+8(SB)/8, $0x0a09080f0e0d0c0b
DATA right24<>+16(SB)/8, $0x0201000706050403
DATA right24<>+24(SB)/8, $0x0a09080f0e0d0c0b
GLOBL right24<>(SB), RODATA|NOPTR, $32

DATA right16<>+0(SB)/8, $0x0100070605040302
DATA right16<>+8(SB)/8, $0x09080f0e0d0c0b0a
DATA right16<>+16(SB)/8, $0x0100070605040302
DATA right16<>+24(SB)/8, $0x09080f0e0d0c0b0a
GLOBL right16<>(SB), RODATA|NOPTR, $32

// Y0 to Y15 hold the sixteen words of the state. The frame holds the sixteen words of the block, and at SPARE
// one register while it is needed for a rotation.
#define SPARE 512(SP)

// EACH does an instruction for four pairs of registers.
#define EACH(op, a0, a1, a2, a3, b0, b1, b2, b3) \
	op a0, b0, b0; op a1, b1, b1; op a2, b2, b2; op a3, b3, b3

#define RIGHT63(b) \
	VPSRLQ $63, b, Y8; VPADDQ b, b, b; VPOR Y8, b, b

// MIX is the function G of RFC 7693 for four columns or diagonals. Their first words are always Y0 to Y3.
#define MIX(b0, b1, b2, b3, c0, c1, c2, c3, d0, d1, d2, d3, x0, y0, x1, y1, x2, y2, x3, y3) \
	EACH(VPADDQ, (32*x0)(SP), (32*x1)(SP), (32*x2)(SP), (32*x3)(SP), Y0, Y1, Y2, Y3); \
	EACH(VPADDQ, b0, b1, b2, b3, Y0, Y1, Y2, Y3); \
	EACH(VPXOR, Y0, Y1, Y2, Y3, d0, d1, d2, d3); \
	EACH(VPSHUFD, $0xb1, $0xb1, $0xb1, $0xb1, d0, d1, d2, d3); \
	EACH(VPADDQ, d0, d1, d2, d3, c0, c1, c2, c3); \
	EACH(VPXOR, c0, c1, c2, c3, b0, b1, b2, b3); \
	EACH(VPSHUFB, (R8), (R8), (R8), (R8), b0, b1, b2, b3); \
	EACH(VPADDQ, (32*y0)(SP), (32*y1)(SP), (32*y2)(SP), (32*y3)(SP), Y0, Y1, Y2, Y3); \
	EACH(VPADDQ, b0, b1, b2, b3, Y0, Y1, Y2, Y3); \
	EACH(VPXOR, Y0, Y1, Y2, Y3, d0, d1, d2, d3); \
	EACH(VPSHUFB, (R9), (R9), (R9), (R9), d0, d1, d2, d3); \
	EACH(VPADDQ, d0, d1, d2, d3, c0, c1, c2, c3); \
	EACH(VPXOR, c0, c1, c2, c3, b0, b1, b2, b3); \
	VMOVDQU Y8, SPARE; \
	RIGHT63(b0); RIGHT63(b1); RIGHT63(b2); RIGHT63(b3); \
	VMOVDQU SPARE, Y8

// ROUND takes the order in which it reads the words of the block.
#define ROUND(s0, s1, s2, s3, s4, s5, s6, s7, s8, s9, s10, s11, s12, s13, s14, s15) \
	MIX(Y4, Y5, Y6, Y7, Y8, Y9, Y10, Y11, Y12, Y13, Y14, Y15, s0, s1, s2, s3, s4, s5, s6, s7); \
	MIX(Y5, Y6, Y7, Y4, Y10, Y11, Y8, Y9, Y15, Y12, Y13, Y14, s8, s9, s10, s11, s12, s13, s14, s15)

#define FINISH(low, high, at) \
	VPXOR high, low, low; VPXOR at(SI), low, low; VMOVDQU low, at(DI)

// func compress4(out *[8]quad, state *[16]quad, block *[8]quad)
TEXT ·compress4(SB), 0, $544-24
	MOVQ out+0(FP), DI
	MOVQ state+8(FP), SI
	MOVQ block+16(FP), DX
	LEAQ right24<>(SB), R8
	LEAQ right16<>(SB), R9
	VPXOR Y1, Y1, Y1
	XORQ AX, AX

block:
	VMOVDQU (DX)(AX*1), Y0
	VMOVDQU Y0, (SP)(AX*1)
	VMOVDQU Y1, 256(SP)(AX*1)
	ADDQ $32, AX
	CMPQ AX, $256
	JB block

	VMOVDQU 0(SI), Y0
	VMOVDQU 32(SI), Y1
	VMOVDQU 64(SI), Y2
	VMOVDQU 96(SI), Y3
	VMOVDQU 128(SI), Y4
	VMOVDQU 160(SI), Y5
	VMOVDQU 192(SI), Y6
	VMOVDQU 224(SI), Y7
	VMOVDQU 256(SI), Y8
	VMOVDQU 288(SI), Y9
	VMOVDQU 320(SI), Y10
	VMOVDQU 352(SI), Y11
	VMOVDQU 384(SI), Y12
	VMOVDQU 416(SI), Y13
	VMOVDQU 448(SI), Y14
	VMOVDQU 480(SI), Y15

	ROUND(0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15)
	ROUND(14, 10, 4, 8, 9, 15, 13, 6, 1, 12, 0, 2, 11, 7, 5, 3)
	ROUND(11, 8, 12, 0, 5, 2, 15, 13, 10, 14, 3, 6, 7, 1, 9, 4)
	ROUND(7, 9, 3, 1, 13, 12, 11, 14, 2, 6, 5, 10, 4, 0, 15, 8)
	ROUND(9, 0, 5, 7, 2, 4, 10, 15, 14, 1, 11, 12, 6, 8, 3, 13)
	ROUND(2, 12, 6, 10, 0, 11, 8, 3, 4, 13, 7, 5, 15, 14, 1, 9)
	ROUND(12, 5, 1, 15, 14, 13, 4, 10, 0, 7, 6, 3, 9, 2, 8, 11)
	ROUND(13, 11, 7, 14, 12, 1, 3, 9, 5, 0, 15, 4, 8, 6, 2, 10)
	ROUND(6, 15, 14, 9, 11, 3, 0, 8, 12, 2, 13, 7, 1, 4, 10, 5)
	ROUND(10, 2, 8, 4, 7, 6, 1, 5, 15, 11, 9, 14, 3, 12, 13, 0)
	ROUND(0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15)
	ROUND(14, 10, 4, 8, 9, 15, 13, 6, 1, 12, 0, 2, 11, 7, 5, 3)

	FINISH(Y0, Y8, 0)
	FINISH(Y1, Y9, 32)
	FINISH(Y2, Y10, 64)
	FINISH(Y3, Y11, 96)
	FINISH(Y4, Y12, 128)
	FINISH(Y5, Y13, 160)
	FINISH(Y6, Y14, 192)
	FINISH(Y7, Y15, 224)
	VZEROUPPER
	RET
